- name: Check that the exchange can spare its leader
  ansible.builtin.assert:
    quiet: true
    that: eb_members | length > 1
    fail_msg: A failover needs at least three members.
  run_once: true

- ansible.builtin.import_tasks: wait.yml
  run_once: true

- name: Note the leader
  ansible.builtin.set_fact:
    eb_before: "{{ eb_settled.stdout_lines[-1] | from_json }}"

- name: Fail over
  when: inventory_hostname == eb_before.leader
  block:
    - name: Kill the leader, which systemd then starts again
      ansible.builtin.command: systemctl kill --signal KILL {{ eb_unit }}

    - ansible.builtin.import_tasks: wait.yml

    - name: Check that another member took over
      ansible.builtin.assert:
        that: after.leader != inventory_hostname
        success_msg: "{{ after.leader }} took over from {{ inventory_hostname }}."
        fail_msg: "{{ inventory_hostname }} leads again, so the drill does not show that another member can take over."
      vars:
        after: "{{ eb_settled.stdout_lines[-1] | from_json }}"

    - ansible.builtin.import_tasks: lead.yml

- name: Promote an isolated copy of each standby
  ansible.builtin.shell:
    cmd: >-
      EVERBOOK_CREDENTIALS=$(cat) runuser -u everbook -- /opt/everbook/bin/everbook promote --config {{ eb_config }} --drill
      --as-session {{ everbook_operator_session }} --record /var/lib/everbook/drills.jsonl
    stdin: "{{ lookup('ansible.builtin.file', eb_key_file) }}"
    chdir: /
  when: inventory_hostname in eb_standbys
  no_log: true
  failed_when: false
  register: eb_promoted

- name: Report the promotion
  ansible.builtin.assert:
    that: eb_promoted.rc == 0
    success_msg: "{{ eb_promoted.stdout }}"
    fail_msg: "{{ eb_promoted.stdout }} {{ eb_promoted.stderr }}"
  when: inventory_hostname in eb_standbys
