namespace ClusterPanel.EndToEnd.Tests.Fixtures;

/// <summary>The trait from which <c>./test --full</c> knows which slow classes can share two cores.</summary>
internal static class Load
{
    /// <summary>Takes long, but its hosts and panels mostly wait.</summary>
    public const string Waiting = nameof(Waiting);
}
