package report

// Founding is in the problem of each founder that still waits for the others.
const Founding = "waits for the founding of its cluster"
