package exposure

// LongerLease spares a test the search for a repair.
var LongerLease = longerLease
