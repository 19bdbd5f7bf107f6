// Package figures measures again what the figures of the paper's appendix A show, at two scales.
//
//	Implements   Run: it measures a figure at a scale, and returns its charts with all values;
//	             Beside: lines for variants of one's own; Check: the claims of the paper
//	Uses         model, for the paper's scale in virtual time; bench, for this machine;
//	             node, for recoveries; plot; expected, for the values that do not change
//	Requests     ByName, Run(config)
//	Indications  Progress during the run; Charts, or the first error
//
// Properties:
//
//	F1 Same question  a figure has the same lines at both scales, as far as the machine allows
//	F2 Spread         each value is the median of repetitions, and all of these are kept
//	F3 Final          simulated results depend on nothing but the program
//
// There are two scales. Paper has 4 to 20 processes on machines of the year 2000, with the costs of
// costs.go. Machine has 3 to 9 processes on the machine that this runs on. Each chart has its
// conditions. Its lines of JSON also have the costs and the settings.
package figures
