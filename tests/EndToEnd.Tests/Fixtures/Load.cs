namespace ClusterPanel.EndToEnd.Tests.Fixtures;

/// <summary>The trait from which ./test knows which classes can share two cores. A class without it is light.</summary>
internal static class Load
{
    /// <summary>A real Kubernetes on five hosts, every day. Only a waiting class runs at the same time.</summary>
    public const string BothCores = nameof(BothCores);

    /// <summary>Keeps a core busy for minutes. Two run beside a light class; with three, programs would stall for half a minute.</summary>
    public const string Heavy = nameof(Heavy);

    /// <summary>Takes long, but its hosts and panels mostly wait.</summary>
    public const string Waiting = nameof(Waiting);
}
