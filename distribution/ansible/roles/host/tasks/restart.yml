# Updates one running site, and restarts it if that changed anything.
- ansible.builtin.import_tasks: settings.yml
- ansible.builtin.import_tasks: activate.yml
- ansible.builtin.import_tasks: outdated.yml
  vars:
    unit: "{{ eb_unit }}"
    reads: "{{ eb_config }}"

- name: Restart the site without stopping the exchange
  when: eb_outdated.stdout != ""
  block:
    - name: Check that the exchange can spare the site
      ansible.builtin.command: /opt/everbook/bin/everbook config check --config {{ eb_config }}
      when: eb_members | length > 1
      changed_when: false
      register: eb_checked
      until: eb_checked.rc == 0

    - name: Move the leadership away
      ansible.builtin.command: /opt/everbook/bin/everbook switchover --config {{ eb_config }} --from {{ inventory_hostname }} --json
      when: eb_members | length > 1 and inventory_hostname in eb_members
      register: eb_moved
      until: eb_moved.rc == 0
      changed_when: eb_moved.rc == 0 and (eb_moved.stdout_lines[-1] | from_json).moves[0].moved

    - name: Restart the site
      ansible.builtin.systemd:
        name: "{{ eb_unit }}"
        state: restarted

    - ansible.builtin.import_tasks: wait.yml
    - ansible.builtin.import_tasks: lead.yml
      when: eb_moved is changed
