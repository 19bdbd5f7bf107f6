// Package strict has the limits of a real process that the simulator and the search both impose on a part.
// These hosts encode nothing, and keep all processes in one heap.
package strict
