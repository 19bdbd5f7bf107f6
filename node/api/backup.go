package api

func (h *handler) backupRoutes() []route { return nil }
