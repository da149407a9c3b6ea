namespace ClusterPanel.Web.Tests.Inputs;

/// <summary>A request that must be refused.</summary>
/// <param name="Name">What is wrong in which field; unique.</param>
/// <param name="Request">The request.</param>
/// <param name="Field">The field that the error must name, or null if the request is refused as a whole.</param>
/// <param name="Status">The expected status.</param>
/// <param name="Connections">How many hosts the panel must read before it can know that.</param>
internal sealed record BadInput(string Name, ApiRequest Request, string? Field, int Status, int Connections = 0);
