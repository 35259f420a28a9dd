# The backup's host is preferred, because only it may have the target mounted. A marker lets a second run continue there.
- name: Choose the site to restore
  ansible.builtin.set_fact:
    eb_restored: "{{ (begun + groups.backup | default([]) | select('in', eb_reached_sites) | list + eb_reached_sites) | first }}"
  vars:
    begun: "{{ eb_inspected | selectattr('isRestoring') | map(attribute='name') | list }}"

- name: Check that a restore is needed and possible
  ansible.builtin.import_tasks: require.yml
  vars:
    conditions:
      - holds: "{{ eb_with_data == [] or hostvars[eb_restored].eb_host.isRestoring }}"
        otherwise: >-
          The data of {{ eb_with_data | join(', ') }} has survived. Run everbook.exchange.deploy or everbook.exchange.promote, which
          lose less. To restore all the same, stop those sites and move their directories away.
      - holds: "{{ eb_key_file is exists }}"
        otherwise: >-
          Put the operator's key into {{ eb_key_file }}. If it is lost, create one there with 'everbook key 1 --to FILE', which works
          unless you had revoked auth.
      - holds: "{{ hostvars[eb_restored].everbook_backup_environment.EVERBOOK_BACKUP_TO is defined }}"
        otherwise: Set EVERBOOK_BACKUP_TO in everbook_backup_environment for {{ eb_restored }}.

- name: End the preview
  ansible.builtin.meta: end_play
  when: ansible_check_mode

- name: Stop the services that have survived
  ansible.builtin.systemd:
    name: "{{ item }}"
    state: stopped
  loop: "{{ eb_host.enabled if eb_with_data == [] else [] }}"

- name: Prepare the hosts
  ansible.builtin.import_tasks: prepare.yml

- name: Restore one site
  when: inventory_hostname == eb_restored
  block:
    - name: Configure the backup's target
      ansible.builtin.include_tasks: target.yml

    - name: Restore the site's directory
      ansible.builtin.shell: |
        set -ea
        . /etc/everbook/backup.env
        touch {{ eb_restore_marker }}
        [ ! -d "$EVERBOOK_BACKUP_TO" ] || chown -R everbook "$EVERBOOK_BACKUP_TO"
        cd /
        runuser -u everbook -- /opt/everbook/bin/everbook restore --config {{ eb_config }} --from "$EVERBOOK_BACKUP_TO" \
            {{ everbook_backup_environment.EVERBOOK_BACKUP_ARGS | default('') | regex_replace('--interval[ =]+[0-9]+') }} \
            --reason {{ everbook_reason | quote }} {{ everbook_restore_args }} {{ '--force' if everbook_force | bool else '' }}
      when: not eb_host.hasData
      register: eb_restoration
      changed_when: true

    - name: Show what was kept
      ansible.builtin.debug:
        msg: "{{ eb_restoration.stdout_lines | default([]) | reject('match', '[0-9][.] ') | list }}"

    - name: Start the restored site
      ansible.builtin.systemd:
        name: "{{ eb_unit }}"
        state: started

    - name: Wait until it responds, so that the others cannot begin a new exchange
      ansible.builtin.command: /opt/everbook/bin/everbook status --config {{ eb_config }} --json
      changed_when: false
      register: eb_first
      failed_when: eb_first.rc > 1
      until: eb_first.rc < 2 and (eb_first.stdout_lines[-1] | from_json).sites | map(attribute='generation', default=0) is any
      retries: "{{ everbook_wait | int // 3 }}"
      delay: 1

    - name: Let it lead without the confirmation of the skipped sites
      ansible.builtin.command: /opt/everbook/bin/everbook standby override --config {{ eb_config }} --reason {{ everbook_reason | quote }}
      when: eb_skipped_sites | length > 0 and not eb_has_leader
      register: eb_overridden
      until: eb_overridden.rc == 0
      changed_when: true

- name: Start the sites
  ansible.builtin.import_tasks: start.yml

- name: Finish the restore
  ansible.builtin.file:
    path: "{{ eb_restore_marker }}"
    state: absent
