# Like the package, the role never starts a stopped node.
- name: Restart kreisnetz
  ansible.builtin.command: systemctl try-restart kreisnetz
  changed_when: true
