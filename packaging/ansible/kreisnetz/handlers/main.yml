# Like the package, the role never starts a stopped node.
- name: Restart kreisnetz
  ansible.builtin.command: systemctl try-restart kreisnetz kreisnetz@*.service
  changed_when: true

- name: Restart the changed counties
  ansible.builtin.command: systemctl try-restart kreisnetz@{{ item.name | default(item) }}.service
  loop: "{{ kreisnetz_written.results | select('changed') | map(attribute='item') | list }}"
  changed_when: true
