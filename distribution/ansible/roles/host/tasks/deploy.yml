- name: Check that the exchange can be deployed
  ansible.builtin.import_tasks: require.yml
  vars:
    conditions:
      - holds: "{{ eb_with_data | length > 0 or eb_key_file is not exists }}"
        otherwise: >-
          No host that responded has the data of the exchange to which {{ eb_key_file }} belongs. If its sites are lost, run
          everbook.exchange.restore.
      - holds: "{{ eb_with_data | length > 0 or eb_skipped_sites == [] }}"
        otherwise: A new exchange needs all its sites, but {{ eb_skipped_sites | join(', ') }} did not take part.
      - holds: "{{ eb_has_leader or eb_members | reject('in', eb_skipped) | list | length * 2 > eb_members | length }}"
        otherwise: >-
          The exchange has no leader, and most members did not respond. If they cannot return soon, run everbook.exchange.promote.
      - holds: "{{ eb_unlisted + eb_leaving == [] or eb_replaced | default(false) }}"
        otherwise: "{{ eb_other_sites }}"

- name: Leave the roles of the sites as they are
  ansible.builtin.import_tasks: skip.yml
  when: eb_new_members + eb_new_standbys + eb_leaving != []
  vars:
    note: "{{ eb_other_sites }}"

- name: Preview the installation
  when: ansible_check_mode and incomplete | length > 0
  vars:
    hosts: "{{ ansible_play_hosts | map('extract', hostvars, 'eb_host') | list }}"
    incomplete: "{{ (hosts | rejectattr('installed') | list + hosts | selectattr('missing') | list)
      | map(attribute='name') | union(eb_reached_sites | difference(eb_configured)) }}"
  block:
    - name: Name the hosts to install
      ansible.builtin.debug:
        msg: The release would be installed and started here. --check cannot show the steps that follow.
      when: inventory_hostname in incomplete
      changed_when: true

    - name: End the preview
      ansible.builtin.meta: end_play

- name: Prepare the hosts
  ansible.builtin.import_tasks: prepare.yml

- name: Start the sites
  ansible.builtin.import_tasks: start.yml

- name: Go on with the next plays
  ansible.builtin.group_by:
    key: eb_prepared
  changed_when: false
