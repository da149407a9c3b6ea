namespace ClusterPanel.Balancer;

/// <summary>
/// The number that the program prints for <c>--version</c>. If it grows, panels replace the program on workers with the next repair or
/// change of masters.
/// </summary>
internal static class ProgramVersion
{
    public const string Text = "2";
}
