// Package laws holds the source of Paxon to the laws that make one code run the same on real
// machines, in the simulator and in a browser. Its own tests use it, and so does paxon lab.
//
//	Implements   Analyzer, Learner and Seasons, over type-checked source; Figure, Tidy, Hidden and Layout,
//	             over the text of Go files
//	Uses         golang.org/x/tools/go/analysis
//	Requests     Load, and Breaches of a package without its tests; Tidy, Hidden and Layout on a file tree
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
// Figure is for a file figure.go, which has one figure of the paper and nothing else:
//
//	FL Length       at most MaxFigureLines lines
//	FO Order        each function names its lines of the figure, and they ascend
//	FV Variables    it assigns to no field but the variables of the figure
//	FB Beyond       an unexported field or method from outside the files of the core stands only in a
//	                line that is marked Beyond
//
// Tidy is for every Go file of the repository:
//
//	TL Length       at most MaxLines lines
//	TM Marks        no notes of work that is left
//	TD Docs         every package says in doc.go what it is, a command in any file
//	TI Idling       no test sleeps or is skipped
//
// Hidden is for the tests, which have three depths (CONTRIBUTING.md):
//
//	HS Scripts      a script runs every test, whatever its build tag and its module
//	HQ Quick        a package with tagged tests has a test without a tag
//	HF Flags        the build tag is the only switch: no Boolean flag, and no -short
//
// Layout is for the imports of all files but tests:
//
//	YP Parts        a part imports only the parts below it, and the helpers directly in internal; a
//	                conformance suite is no part
//	YS Servers      node, node/api, machine, client and kv/host link nothing of the three folders below
//	YT Tooling      internal/tooling is for commands, checkers, benchmarks and teaching
//	YK Kill board   internal/killboard is for commands, checkers and teaching
//	YH Harness      internal/harness is for tests and CI; command is for programs, examples and tests
//
// Unlisted is for the public packages:
//
//	UL Listed       docs/packages.md has each of them once, as supported or as tooling, and nothing else
//
// Assumptions: depguard has the finer rules on which package imports which, in .golangci.yml. A comparison
// given to slices.SortedFunc tells any two keys apart. A condition that is one return statement changes
// nothing.
package laws
