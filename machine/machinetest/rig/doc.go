// Package rig runs a replicated machine on the capabilities of a seasons.Host alone. The simulator and the
// search share it. It takes the place of the goroutines and files of packages machine and machine/image.
//
//	Implements   replica.Worker and Notary, state.Files, a machine that lists its commands, the judge of
//	             SM1 to SM7, a replica that lies
//	Uses         state.Applier, replica.Part, survey.Reads; the Store and the Witness of the host
//	Requests     With, Of; Submit, Read, Campaign, Withdraw, Damage, Audit
//	Indications  facts (facts.go, terms_judge.go), and each sim.MachineMark
//
// Each file operation is one Put of the whole Folder. Its caller goes on when the Put is durable. So a crash
// may come between any two operations. Config.Later decides when each piece of work runs.
//
// Messages, which may be lost:
//
//	FETCH   any → one   send me this image
//	IMAGE   answer      the whole image, or none
package rig
