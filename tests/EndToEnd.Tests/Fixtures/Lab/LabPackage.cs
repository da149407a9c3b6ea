namespace ClusterPanel.EndToEnd.Tests.Fixtures;

/// <summary>Packages that the lab's tools make.</summary>
internal static class LabPackage
{
    /// <summary>Runs a tool in <c>lab/</c>, which prints the path of the package.</summary>
    public static async Task<string> MakeAsync(string tool, params string[] arguments) =>
        (await Shell.RunAsync(Path.Combine(Repository.Root, "lab", tool), arguments, TimeSpan.FromMinutes(30))).Trim();

    /// <summary>The simulator for a version of Kubernetes, such as 1.21.0.</summary>
    public static Task<string> SimulatorAsync(string version) => MakeAsync("simulator/make-package", "--as", version);
}
