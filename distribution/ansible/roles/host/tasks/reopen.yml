- name: Check that the exchange has a leader
  ansible.builtin.assert:
    quiet: true
    that: eb_has_leader
    fail_msg: The exchange has no leader. If most members are lost, run everbook.exchange.promote first.
  run_once: true

- name: Distribute the operator's key
  ansible.builtin.import_tasks: operator.yml

- name: Check that the balance sheet adds up
  ansible.builtin.command:
    cmd: runuser -u everbook -- /opt/everbook/bin/everbook reconcile {{ eb_host.directory | quote }}
    chdir: /
  when: inventory_hostname == (eb_status.leader if eb_status.leader in eb_running else eb_running[0])
  check_mode: false
  changed_when: false
  register: eb_reconciled

- name: Show the balance sheet
  ansible.builtin.debug:
    msg: "{{ eb_reconciled.stdout_lines }}"
  when: eb_reconciled is not skipped

- name: Start the reopening plan
  ansible.builtin.command:
    cmd: /opt/everbook/bin/everbook reopen --plan {{ '/dev/stdin' if file is file else everbook_plan | quote }} {{ eb_as_operator }}
    stdin: "{{ lookup('ansible.builtin.file', file) if file is file else '' }}"
  vars:
    file: "{{ [inventory_dir, everbook_plan] | path_join }}"
  when: inventory_hostname == eb_operator
  changed_when: true
