// Package founding keeps the founders of a cluster from voting until they have agreed on their directories.
//
// An empty directory cannot tell a first start from a lost disk. So a founder on a new directory takes no
// part until all founders have agreed on one charter, which names the directory of each:
//
//  1. Beyond loopback, it first listens for listeningTime. If the cluster has grown, its other members dial
//     the founder meanwhile, and refuse the new directory. Its offers name no start until then, so that no
//     charter names a directory that may still change.
//  2. It stores one charter, for good. That is the first one that a founder offers with this directory in it,
//     or else its own, once all founders are connected and have told the same terms. Its own also needs a
//     person's permission: see Init. Until then it remembers no peer, so its file may be corrected, and any
//     directory may be emptied.
//  3. It has founded once each other founder has offered the same charter, or one has founded on it.
//
// So each founder that votes knows the directories of all founders, and refuses any other. A founder never
// gives up a charter, because a delayed offer of it could then found a second cluster.
//
// A directory that an earlier build has used has no charter, and votes as before. It remembers each directory
// that it accepts, so its acceptance counts as an offer.
//
// # Init
//
// Founders that are all on empty directories cannot tell a new cluster from one whose volumes are missing.
// Only a person knows. So a founder makes no charter until it has that person's permission. One founder's is
// enough, because the others take the charter that it offers.
//
// The permission is in memory only. In a file or a setting it would still be there when the volumes go
// missing.
package founding
