namespace ClusterPanel.Core.Monitoring;

/// <summary>A condition of a Node.</summary>
/// <param name="Type">Its name, such as <c>Ready</c> or <c>DiskPressure</c>.</param>
/// <param name="Status"><c>True</c>, <c>False</c> or <c>Unknown</c>.</param>
/// <param name="Reason">Why, in one word.</param>
/// <param name="Message">Why, in detail.</param>
/// <param name="Since">When the status last changed.</param>
public sealed record NodeCondition(string Type, string Status, string Reason, string Message, DateTimeOffset? Since);
