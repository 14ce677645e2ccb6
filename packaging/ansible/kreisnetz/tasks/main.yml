- name: Copy the package
  ansible.builtin.copy:
    src: "{{ kreisnetz_deb }}"
    dest: /var/cache/apt/kreisnetz.deb
    mode: "0644"
  register: kreisnetz_copied

- name: Install the package
  ansible.builtin.apt:
    deb: /var/cache/apt/kreisnetz.deb
  # With --check, a new package has not been copied. Ansible itself skips the commands below then.
  when: not (ansible_check_mode and kreisnetz_copied.changed)

- name: Create the folder for settings
  ansible.builtin.file:
    path: /etc/kreisnetz/conf.d
    state: directory
    mode: "0755"

- name: Write the settings
  ansible.builtin.copy:
    content: "{{ kreisnetz_settings }}\n"
    dest: /etc/kreisnetz/conf.d/ansible.toml
    mode: "0644"
    validate: kreisnetz config check %s
  notify: Restart kreisnetz

- name: Check all settings together, before the node loads them
  ansible.builtin.command: kreisnetz config check
  changed_when: false

- name: Add the counties
  ansible.builtin.command:
    argv: "{{ ['kreisnetz-instance', 'add', item.name | default(item)] + ([item.port | string] if item.port is defined else []) }}"
  # Fixed ports first, so that no other county takes them.
  loop: "{{ kreisnetz_counties | selectattr('port', 'defined') | list + kreisnetz_counties | rejectattr('port', 'defined') | list }}"
  register: kreisnetz_added
  changed_when: "'Added' in kreisnetz_added.stdout"

- name: Write the settings of the counties
  ansible.builtin.copy:
    content: "{{ item.settings | default('') }}\n"
    dest: /etc/kreisnetz/instances/{{ item.name | default(item) }}/conf.d/ansible.toml
    mode: "0644"
    validate: kreisnetz --home @{{ item.name | default(item) }} config check %s
  loop: "{{ kreisnetz_counties }}"
  register: kreisnetz_written
  notify: Restart the changed counties

- name: Check the settings of the counties
  ansible.builtin.command: kreisnetz --home @{{ item.name | default(item) }} config check
  loop: "{{ kreisnetz_counties }}"
  changed_when: false
