namespace ClusterPanel.Web.Api;

/// <summary>The panel's version, for programs that need a certain one.</summary>
internal static class VersionApi
{
    /// <summary>The panel's version.</summary>
    /// <param name="Version">For example 1.0.0.</param>
    internal sealed record VersionAnswer(string Version);

    public static void Map(RouteGroupBuilder api) =>
        api.MapGet("/version", () => new VersionAnswer(PanelVersion.Current)).WithTags("Panel").WithSummary("Get the panel's version");
}
