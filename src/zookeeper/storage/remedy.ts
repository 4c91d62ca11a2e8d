/** What an operator can do about a history that is damaged, whichever of its files it is. */
export const COPY_FROM_LEADER =
  'stop this server, move its version-2 directories away and start it again: it copies its history from the leader, ' +
  'as long as the other servers are a majority';
