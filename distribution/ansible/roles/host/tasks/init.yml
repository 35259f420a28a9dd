# The cluster secret is stored only on the sites. It reaches a new one through the control machine's memory.
- name: Create the first site, the cluster secret and the operator's key
  ansible.builtin.command: >-
    /opt/everbook/bin/everbook init --site {{ inventory_hostname }}
    --members {{ eb_listed_members | join('; ') | quote }} --standbys {{ eb_listed_standbys | join('; ') | quote }}
  when: eb_configured | length == 0 and inventory_hostname == eb_operator and eb_key_file is not exists
  changed_when: true

- name: Create the first site of a restore, with a new cluster secret and the old operator's key
  ansible.builtin.shell:
    cmd: >-
      set -o pipefail;
      /opt/everbook/bin/everbook init --site {{ inventory_hostname }} --operator-key /dev/stdin
      --like <(echo "cluster.secret=$(od -An -N32 -tx1 /dev/urandom | tr -d ' \n')")
      --members {{ eb_listed_members | join('; ') | quote }} --standbys {{ eb_listed_standbys | join('; ') | quote }}
    stdin: "{{ lookup('ansible.builtin.file', eb_key_file) }}"
    executable: /bin/bash
  when: eb_configured | length == 0 and inventory_hostname == eb_operator and eb_key_file is exists
  changed_when: true
  no_log: true

- name: Read the cluster secret
  ansible.builtin.command: grep -E '^(cluster\.secret(Also)?|auth\.[0-9]+) *=' /etc/everbook/{{ source }}.properties
  delegate_to: "{{ source }}"
  vars:
    source: "{{ eb_configured | first | default(eb_operator) }}"
  run_once: true
  changed_when: false
  no_log: true
  register: eb_secrets

# A site that the exchange does not list yet starts as a standby.
- name: Create the other sites
  ansible.builtin.command:
    cmd: >-
      /opt/everbook/bin/everbook init --site {{ inventory_hostname }} --like /dev/stdin
      --members {{ eb_listed_members | join('; ') | quote }}
      --standbys {{ (eb_listed_standbys + eb_unlisted) | join('; ') | quote }}
    stdin: "{{ eb_secrets.stdout }}"
    creates: "{{ eb_config }}"
  when: eb_is_site
  no_log: true
  failed_when: false
  register: eb_created

- name: Report why a site was not created
  ansible.builtin.fail:
    msg: "{{ eb_created.stderr }}"
  when: eb_created.rc | default(0) != 0
