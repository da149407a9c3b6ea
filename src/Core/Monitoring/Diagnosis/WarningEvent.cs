namespace ClusterPanel.Core.Monitoring;

/// <summary>A Kubernetes event of the type Warning.</summary>
/// <param name="LastSeen">When it last happened.</param>
/// <param name="Count">How often it happened.</param>
/// <param name="Kind">Kind of the object that it is about.</param>
/// <param name="Namespace">Namespace of the object, or empty.</param>
/// <param name="Name">Name of the object.</param>
/// <param name="Reason">What happened, in one word.</param>
/// <param name="Message">What happened, in detail.</param>
public sealed record WarningEvent(
    DateTimeOffset? LastSeen,
    int Count,
    string Kind,
    string Namespace,
    string Name,
    string Reason,
    string Message
);
