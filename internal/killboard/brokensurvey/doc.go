// Package brokensurvey has reads that are broken on purpose. Each is the real part with one wrapper, and
// package surveytest must find it.
package brokensurvey
