// Package dirguard keeps a process from voting on a directory that lacks its promises.
//
// A process that has forgotten a promise can break agreement. So its peers remember three things of it,
// durably: the name of its directory, its last start that they have talked to, and its last watermark, which
// says how far its log was durable. Each directory and each start draws a random name.
//
//	it comes with                      it is found out because
//	another directory                  a peer knows another name, and refuses the process
//	an older copy                      a peer tells of a start that this copy does not have
//	a snapshot of the disk, taken      a peer tells a watermark that lies beyond the end of its log
//	while the process ran
//
// In each case the process stops with a *LostDirectoryError, which says what to do. A copy then stays out,
// also after a restart, until the peer that has found it out accepts it. These checks have gaps,
// which can break agreement: see "The rules that protect your data" in docs/operations.md. So never restore
// a directory from a backup. A peer that knows another name may itself be left over from an earlier cluster.
// So it stops a process that has worked in a quorum only if it has a quorum too.
//
// A process without stable storage, such as one of crash-stop, has only one start. Its directory is marked,
// and a second start fails. With a new directory its peers refuse it.
//
// A Guard makes these checks while the process runs, and notices if the directory is moved or copied. A Dir
// makes those before a start: whether it is barred, and whether its volume is mounted.
package dirguard
