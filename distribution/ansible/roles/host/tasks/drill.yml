- name: Check that the exchange has more than one member
  ansible.builtin.assert:
    quiet: true
    that: eb_voters | length > 1
    fail_msg: A failover needs at least three members.
  run_once: true

- name: End the preview
  ansible.builtin.meta: end_play
  when: ansible_check_mode

- name: Wait for the sites
  ansible.builtin.import_tasks: wait.yml
  when: inventory_hostname == eb_operator

- name: Note the leader
  ansible.builtin.set_fact:
    eb_victim: "{{ status.leader if status.leader in eb_reached_sites and (ready | length - 1) * 2 > eb_voters | length else '' }}"
  vars:
    status: "{{ hostvars[eb_operator].eb_settled.stdout_lines[-1] | from_json }}"
    ready: "{{ status.sites | selectattr('ready') | map(attribute='name') | intersect(eb_voters) }}"

- name: Leave the leader running
  ansible.builtin.import_tasks: skip.yml
  when: eb_victim == ""
  vars:
    note: Did not kill the leader, because it does not take part or the other members would have no majority.

- name: Fail over
  when: inventory_hostname == eb_victim
  block:
    - name: Kill the leader, which systemd then starts again
      ansible.builtin.command: systemctl kill --signal KILL {{ eb_unit }} # noqa: command-instead-of-module
      changed_when: true

    - name: Wait for the killed site
      ansible.builtin.import_tasks: wait.yml

    - name: Check that another member took over
      ansible.builtin.assert:
        that: after.leader != inventory_hostname
        success_msg: "{{ after.leader }} took over from {{ inventory_hostname }}."
        fail_msg: "{{ inventory_hostname }} leads again, so the drill does not show that another member can take over."
      vars:
        after: "{{ eb_settled.stdout_lines[-1] | from_json }}"

    - name: Return the leadership
      ansible.builtin.import_tasks: lead.yml

- name: Promote an isolated copy of each standby
  ansible.builtin.shell:
    cmd: >-
      EVERBOOK_CREDENTIALS=$(cat) runuser -u everbook -- /opt/everbook/bin/everbook promote --config {{ eb_config }} --drill
      --as-session {{ everbook_operator_session }} --record /var/lib/everbook/drills.jsonl
    stdin: "{{ lookup('ansible.builtin.file', eb_key_file) }}"
    chdir: /
  when: inventory_hostname in eb_reached_sites | difference(eb_voters)
  no_log: true
  changed_when: true
  failed_when: false
  register: eb_promoted

- name: Report the promotion
  ansible.builtin.assert:
    that: eb_promoted.rc == 0
    success_msg: "{{ eb_promoted.stdout }}"
    fail_msg: "{{ eb_promoted.stdout }} {{ eb_promoted.stderr }}"
  when: inventory_hostname in eb_reached_sites | difference(eb_voters)
