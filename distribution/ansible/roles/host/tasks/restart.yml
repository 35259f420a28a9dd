# Updates one running site, and restarts it if that changed anything.
- name: Configure the site
  ansible.builtin.import_tasks: settings.yml
- name: Activate the release
  ansible.builtin.import_tasks: activate.yml
- name: Check whether the site is outdated
  ansible.builtin.import_tasks: outdated.yml
  vars:
    unit: "{{ eb_unit }}"
    reads: "{{ eb_config }}"

- name: Restart the site without stopping the exchange
  when: eb_outdated.stdout != "" and not ansible_check_mode
  block:
    - name: Check that the exchange can spare the site
      ansible.builtin.command: /opt/everbook/bin/everbook config check --config {{ eb_config }}
      when: eb_voters | length > 1
      changed_when: false
      register: eb_checked
      until: eb_checked.rc == 0

    - name: Move the leadership away
      ansible.builtin.command: >-
        /opt/everbook/bin/everbook switchover --config {{ eb_config }} --from {{ inventory_hostname }} --json
      when: eb_voters | length > 1 and inventory_hostname in eb_voters
      register: eb_moved
      until: eb_moved.rc == 0
      changed_when: eb_moved.rc == 0 and (eb_moved.stdout_lines[-1] | from_json).moves[0].moved

    - name: Restart the site
      ansible.builtin.systemd:
        name: "{{ eb_unit }}"
        state: restarted

    - name: Wait for the site
      ansible.builtin.import_tasks: wait.yml
    - name: Return the leadership
      ansible.builtin.import_tasks: lead.yml
      when: eb_moved is changed
