namespace ClusterPanel.Balancer;

/// <summary>How long masters may take, in milliseconds.</summary>
/// <param name="Round">After this time, the load balancer decides without the responses that are still missing.</param>
/// <param name="Overdue">After this time, a master that usually responds quickly gets no new connections until it responds.</param>
/// <param name="Response">A master that has not responded after this time is busy. It has failed if its host is silent as well.</param>
/// <param name="Silence">A master that has not responded after this time has failed.</param>
/// <param name="Connection">After this time, a new connection replaces the open one.</param>
internal sealed record TimeLimits(int Round, int Overdue, int Response, int Silence, int Connection);
