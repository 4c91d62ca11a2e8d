# The changes that the operator makes to the configuration.

# wants KEY VALUE: prints the property unless this host's configuration has it.
wants() {
  local key value id=''
  key=$(fill "$1") value=$(fill "$2")
  [[ -n $key ]] || return 0
  ! contains "$NAMENODE_HOSTS" "$THIS_HOST" || id=$(counterpart "$THIS_HOST" "$NAMENODE_HOSTS" "$NAMENODE_IDS")
  [[ $(setting "$key" "$id" | tr -d '[:space:]') != "$(tr -d '[:space:]' <<< "$value")" ]] || return 0
  # A new RPC address may be in either key.
  [[ $key != *.servicerpc-address.* || $(setting "${key/servicerpc/rpc}") != "$value" ]] || return 0
  value=$(sed 's/&/\&amp;/g; s/</\&lt;/g' <<< "$value")
  echo "  <property><name>$key</name><value>$value</value></property>"
}

# for_each_namenode FUNCTION
for_each_namenode() {
  local THIS_ID THIS_NEW_RPC
  for THIS_ID in $(items "$NAMENODE_IDS"); do
    find_THIS_NEW_RPC
    "$1"
  done
}

# Waits until this host's configuration has what `settings` wants. Every later step checks that on its own host.
await_settings() {
  local missing name
  for name in $SETTINGS_NEED; do need "$name"; done
  while missing=$(settings) && stop_if_unreadable && [[ -n $missing ]]; do
    await "$(wrapped "$1 On $THIS_HOST, the configuration still lacks:")"$'\n'"$missing"
    for name in $SETTINGS_NEED; do need "$name"; done
  done
}

configure() {
  begin_operators_part || return 0
  forget_host
  await_settings "$(fill "$ABOUT") Do it on every host."
  [[ -n $KEY || " $VARIABLES " != *' KEY '* ]] || ask change "$(fill "$ABOUT") Is that done on every host?"
  record end "$STEP" "$LINE" ok ''
}
