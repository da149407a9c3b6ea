using ClusterPanel.Core.Clusters;
using ClusterPanel.Core.Pki;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Metadata.Builders;

namespace ClusterPanel.Infrastructure.Persistence;

internal sealed class NamespaceGrantConfiguration : IEntityTypeConfiguration<NamespaceGrant>
{
    public void Configure(EntityTypeBuilder<NamespaceGrant> builder)
    {
        builder.HasKey(g => new { g.ClusterId, g.UserId });
        builder.Ignore(g => g.UserName);
        builder.Property(g => g.Namespaces).HasConversion<JsonColumn<IReadOnlyList<string>>, JsonColumnComparer<IReadOnlyList<string>>>();
        builder.HasOne<Cluster>().WithMany().HasForeignKey(g => g.ClusterId).OnDelete(DeleteBehavior.Cascade);
        builder.HasOne<AppUser>().WithMany().HasForeignKey(g => g.UserId).OnDelete(DeleteBehavior.Cascade);
    }
}
