- name: Check the backup's target
  ansible.builtin.assert:
    quiet: true
    that: everbook_backup_environment.EVERBOOK_BACKUP_TO | default('') is match('/|[a-z0-9]+://')
    fail_msg: Set EVERBOOK_BACKUP_TO in everbook_backup_environment to a bucket or an absolute path.

- name: Configure the backup
  ansible.builtin.template:
    src: environment.j2
    dest: /etc/everbook/backup.env
    owner: root
    mode: "600"
  vars:
    variables: "{{ everbook_backup_environment }}"
  no_log: true

- name: Copy the backup's keys
  ansible.builtin.copy:
    src: "{{ [inventory_dir, item] | path_join }}"
    dest: /etc/everbook-backup/
    owner: everbook
    mode: "600"
    directory_mode: "700"
  loop: "{{ everbook_backup_files }}"
  diff: false
