// Package laws holds the source of Paxon to the laws that make one code run the same on real
// machines, in the simulator and in a browser. Its own tests use it, and so does paxon lab.
//
//	Implements   Analyzer, Learner and Seasons, over type-checked source; Hidden, over the text of Go files
//	Uses         golang.org/x/tools/go/analysis
//	Requests     Load, and Breaches of a package without its tests; Hidden on a file tree
//	Indications  findings, each with its position and what to do
//
// Analyzer is for the protocol packages, whose parts are state machines on one loop:
//
//	LI Imports      standard packages from a table, and packages of Paxon
//	LG Goroutines   no go statement, iter.Pull, select, or anything of a channel
//	LT Time         of package time only Duration, its methods and constants
//	LR Randomness   of math/rand/v2 only types and methods: the capability is given, not made
//	LM Map order    no range over a map; maps.Keys only in slices.Sorted and SortedFunc,
//	                maps.Values only in slices.Sorted, maps.DeleteFunc only with a literal that
//	                is one return statement, maps.All and EqualFunc not at all
//	LO Output       no fmt.Print, fmt.Scan, print or println
//	LJ Jumps        no goto
//	LF Files        none that this platform does not build, for nobody would have read them
//
// Learner is for a learner's part, in addition to Analyzer:
//
//	NI Imports      of Paxon only the protocol packages and the kit of the labs
//	NP Own work     no function of these that makes a finished part
//	NG Globals      no package variable, which would survive crashes, and no init
//
// Seasons is for the Layers that every variant runs. In each, one file chooses by season, and the files named
// with_*.go have the code behind the choices. All other files are shared:
//
//	SI Imports      a shared file imports no package of a season
//	SF Flags        it uses no field that stands for a season, such as Variant.Liars or Parts.Wary
//	SN Names        it neither compares Variant.Name with a text, nor takes it apart
//	SC Closed       in tob, it uses no name that a file with_*.go declares
//	SO Outsiders    the sequencers of Fig. 9 and of fast use only what tob exports
//
// Hidden is for the tests, which have three depths (CONTRIBUTING.md):
//
//	HS Scripts      a script runs every test, whatever its build tag and its module
//	HQ Quick        a package with tagged tests has a test without a tag
//	HF Flags        the build tag is the only switch: no Boolean flag, and no -short
//
// Assumptions: depguard has the rules on which package imports which, in .golangci.yml. A comparison given to
// slices.SortedFunc tells any two keys apart. A condition that is one return statement changes nothing.
package laws
