- name: Describe the host
  ansible.builtin.set_fact:
    eb_host: "{{ it | combine({'entry': eb_entry}) }}"
    eb_release: "{{ it.release }}"
  vars:
    it: "{{ eb_found.stdout | from_yaml | combine(eb_declared, {'name': inventory_hostname, 'id': everbook_id}) }}"

# The newest tunnel file that lists a skipped host supplies its key, and its addresses if it is outside --limit.
- name: Describe the skipped hosts
  ansible.builtin.set_fact:
    eb_host: "{{ it | combine({'entry': eb_entry}) }}"
  delegate_to: "{{ item }}"
  delegate_facts: true
  run_once: true
  loop: "{{ eb_skipped }}"
  vars:
    peers: "{{ groups.eb_reached | map('extract', hostvars, 'eb_host') | sort(attribute='tunnelTime')
      | map(attribute='peers') | list | combine }}"
    known: "{{ peers[item] | default({}) | combine(hostvars[item].eb_declared | default({})) }}"
    it: "{{ eb_declared | combine({'name': item, 'id': hostvars[item].everbook_id, 'address': '', 'key': '',
      'port': hostvars[item].everbook_port | default(everbook_port)}, known) }}"

- name: Check that every site's address is known
  ansible.builtin.assert:
    quiet: true
    that: unknown == []
    fail_msg: "{{ unknown | join(', ') }} must take part once, so add it to --limit."
  vars:
    unknown: "{{ eb_wanted | rejectattr('address') | map(attribute='name') | list }}"
  run_once: true

- name: Query the sites
  ansible.builtin.command: /opt/everbook/bin/everbook status --config /etc/everbook/{{ eb_running[0] }}.properties --json
  delegate_to: "{{ eb_running | first | default(inventory_hostname) }}"
  when: eb_running | length > 0
  run_once: true
  check_mode: false
  changed_when: false
  failed_when: eb_queried.rc > 1
  register: eb_queried

- name: Keep their status
  ansible.builtin.set_fact:
    eb_status: "{{ eb_queried.stdout_lines | default(['{}']) | last | from_json }}"
