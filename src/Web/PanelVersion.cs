using System.Reflection;

namespace ClusterPanel.Web;

/// <summary>The version of this build, which Directory.Build.props sets.</summary>
internal static class PanelVersion
{
    /// <summary>For example <c>1.0.0</c>. The build adds the commit, after a plus sign.</summary>
    public static string Current { get; } =
        typeof(PanelVersion).Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()!.InformationalVersion.Split('+')[0];
}
