- name: Configure the backup's target
  ansible.builtin.import_tasks: target.yml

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
        mode: u+rwx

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

- name: Run the backup
  ansible.builtin.import_tasks: service.yml
  vars:
    unit: everbook-backup@{{ inventory_hostname }}
    reads: "{{ eb_config }} /etc/everbook/backup.env {{ '/etc/everbook-backup' if everbook_backup_files else '' }}"

- name: Wait until the backup has reached its target
  ansible.builtin.command: /opt/everbook/bin/everbook status --config {{ eb_config }} --json
  when: eb_outdated.stdout != "" and not ansible_check_mode
  changed_when: false
  register: eb_backed_up
  failed_when: eb_backed_up.rc > 1
  until: eb_backed_up.rc < 2 and (eb_backed_up.stdout_lines[-1] | from_json).backupAgeMs | default(60000) < 60000
  retries: "{{ everbook_wait | int // 5 }}"
  delay: 5
