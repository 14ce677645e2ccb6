# Variables: kreisnetz_deb, the package on the control machine; kreisnetz_settings, optional TOML.
- name: Copy the package
  ansible.builtin.copy:
    src: "{{ kreisnetz_deb }}"
    dest: /var/cache/apt/kreisnetz.deb
    mode: "0644"

- name: Install the package
  ansible.builtin.apt:
    deb: /var/cache/apt/kreisnetz.deb

- name: Create the folder for settings
  ansible.builtin.file:
    path: /etc/kreisnetz/conf.d
    state: directory
    mode: "0755"

- name: Write the settings
  ansible.builtin.copy:
    content: "{{ kreisnetz_settings | default('') }}\n"
    dest: /etc/kreisnetz/conf.d/ansible.toml
    mode: "0644"
  notify: Restart kreisnetz

- name: Check the settings before the node loads them
  ansible.builtin.command: kreisnetz config check
  changed_when: false
