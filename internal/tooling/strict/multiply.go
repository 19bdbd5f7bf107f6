package strict

// Multiply begins the failure of a run whose messages multiply. Such a run is slow, so a suite does no
// further seeds.
const Multiply = "messages multiply"
