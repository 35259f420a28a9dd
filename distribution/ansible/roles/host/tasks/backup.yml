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

- name: Let the backup write to its directory
  when: target is match('/')
  vars:
    target: "{{ everbook_backup_environment.EVERBOOK_BACKUP_TO }}"
  block:
    - name: Create the backup's directory
      ansible.builtin.file:
        path: "{{ target }}"
        state: directory
        owner: everbook

    - name: Add the directory to the unit
      ansible.builtin.blockinfile:
        path: /etc/systemd/system/everbook-backup@.service.d/target.conf
        create: true
        mode: "644"
        block: |
          [Unit]
          RequiresMountsFor="{{ target | replace('%', '%%') }}"
          [Service]
          ReadWritePaths="{{ target | replace('%', '%%') }}"

- ansible.builtin.import_tasks: service.yml
  vars:
    unit: everbook-backup@{{ inventory_hostname }}
    reads: "{{ eb_config }} /etc/everbook/backup.env {{ '/etc/everbook-backup' if everbook_backup_files }}"

- name: Wait until the backup has reached its target
  ansible.builtin.command: /opt/everbook/bin/everbook status --config {{ eb_config }} --json
  when: eb_outdated.stdout != ""
  changed_when: false
  register: eb_backed_up
  until: eb_backed_up.rc == 0 and (eb_backed_up.stdout_lines[-1] | from_json).backupAgeMs | default(60000) < 60000
  retries: "{{ everbook_wait | int // 5 }}"
  delay: 5
