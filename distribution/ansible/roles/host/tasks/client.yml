# Configures and runs a gateway or the history writer.
- name: Copy the certificates and secrets of everbook-{{ client }}
  ansible.builtin.copy:
    src: "{{ [inventory_dir, item] | path_join }}"
    dest: /etc/everbook-{{ client }}/
    owner: everbook-{{ client }}
    mode: "600"
  loop: "{{ own_files }}"
  diff: false

- name: Configure everbook-{{ client }}
  ansible.builtin.template:
    src: properties.j2
    dest: /etc/everbook-{{ client }}/{{ client }}.properties
    owner: everbook-{{ client }}
    mode: "600"
  # A database's URL may hold a password.
  diff: false
  vars:
    settings: >-
      {{ {
        client ~ '.dir': '/var/lib/everbook-' ~ client,
        client ~ '.host': everbook_address,
        client ~ '.credentialsFile': '/etc/everbook-' ~ client ~ '/' ~ client ~ '.key',
        'cluster.members': eb_wanted_members | map(attribute='entry') | join('; '),
        'cluster.standbys': eb_wanted_standbys | map(attribute='entry') | join('; ')
      } | combine(shared | items2dict, own_settings) }}
    shared: "{{ hostvars[eb_operator].everbook_site_settings | default({}) | dict2items
      | selectattr('key', 'match', 'engine[.]') | list }}"

- name: Run everbook-{{ client }}
  ansible.builtin.import_tasks: service.yml
  vars:
    unit: everbook-{{ client }}
    reads: /etc/everbook-{{ client }}
