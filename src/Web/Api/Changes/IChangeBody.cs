namespace ClusterPanel.Web.Api.Changes;

/// <summary>The body of a request for a change.</summary>
internal interface IChangeBody
{
    string? PlanHash { get; }
}

/// <summary>The body of a request for a change that clients confirm with the cluster's name.</summary>
internal interface INamedChangeBody : IChangeBody
{
    string? Name { get; }
}
