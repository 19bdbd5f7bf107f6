// Package clock measures the lifetimes of keys on two clocks at once, and believes the slower one.
//
// Linux speeds its monotonic clock up while it corrects the time of day by a slew, with chrony by up to a
// twelfth. Its raw clock follows no correction, and so keeps the drift of the hardware. Either may run fast.
// Other systems are taken to have only the monotonic clock.
package clock
