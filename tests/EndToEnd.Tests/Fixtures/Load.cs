namespace ClusterPanel.EndToEnd.Tests.Fixtures;

/// <summary>The trait from which <c>./test --full</c> knows which slow tests can run beside a real cluster.</summary>
internal static class Load
{
    /// <summary>Takes long, but its hosts only simulate Kubernetes.</summary>
    public const string Light = nameof(Light);
}
