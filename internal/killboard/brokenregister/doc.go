// Package brokenregister has registers with one flaw each, which package registertest must catch.
//
//	Uses   registertest (Factory), package register for all that is sound
//
// Each is a few lines around the registers of Fig. 12 or Fig. 15, so that only the flaw differs. Parts
// lists them. At least one of the properties listed with a part must fail.
package brokenregister
