// Package budget shares the memory and the connections of a server among its clients.
//
// All servers keep one rule for slow clients. A client lags by the time that the server has waited for it
// since it last moved a Piece. A client that lags is closed only while another one lacks its memory or its
// connection. A fixed deadline would also close healthy readers, because TCP shows the progress of a slow
// reader only in large steps.
package budget
